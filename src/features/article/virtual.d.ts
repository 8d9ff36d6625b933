/** The users' pages of the manual, from scripts/lib/manual.ts. Only the build of the static pages imports them whole. */
declare module 'virtual:manual' {
  export interface ManualPage {
    /** Its folder below `manual/`. */
    readonly name: string;
    readonly group: string;
    /** The path of its Markdown in the project. */
    readonly file: string;
    readonly title: string;
    readonly headings: readonly string[];
    readonly source: string;
  }
  export const MANUAL_PAGES: readonly ManualPage[];
}

declare module 'virtual:search/manual' {
  import type { ManualPage } from 'virtual:manual';
  export const MANUAL_HEADINGS: readonly Pick<ManualPage, 'name' | 'title' | 'headings'>[];
}
