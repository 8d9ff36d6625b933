/** The modules that scripts/lib/scenes.ts generates from the scene files. Scenes are listed in lecture order. */

declare module 'virtual:scenes' {
  /** What links and playlists need to know of a scene. */
  export interface SceneEntry {
    /** The scene's file name, which is also its name in short links. */
    readonly id: string;
    /** Other names that open it, such as the number of a figure. */
    readonly aliases?: readonly string[];
    /** Its duration in the 90-minute lecture. Absent for scenes that are not part of it. */
    readonly lectureMinutes?: number;
    readonly variants?: readonly string[];
    /** Maps scene names in old links to the variants of this scene that replaced them when scenes were merged. */
    readonly merged?: { readonly [name: string]: string };
    /** The variant that holds the scene's former main run. */
    readonly former?: string;
    /** The variants that the reader continues with after the main scene, in order. */
    readonly then?: readonly string[];
    readonly load: () => Promise<{ readonly default: unknown }>;
  }
  export const SCENES: readonly SceneEntry[];
}

declare module 'virtual:library' {
  /** A scene's metadata for the list of scenes. */
  export interface ListedScene {
    readonly id: string;
    readonly title: string;
    readonly aliases?: readonly string[];
    /** The scene of the same chapter that teaches nearly the same, and whose card lists this one. */
    readonly listedUnder?: string;
    /** The learning goal, in one sentence. */
    readonly goal: string;
    /** Search keywords from the Raft paper and common usage: fields, messages, figures and sections. */
    readonly words?: readonly string[];
    /** The scene's duration, including its questions. */
    readonly minutes: number;
    readonly lectureMinutes?: number;
    /** The section of the lecture slides. Absent for scenes that go beyond them. */
    readonly slide?: string;
    /** Whether the scene runs a small protocol instead of Raft. */
    readonly isSmallProtocol: boolean;
    /** Which of its stops ask a question. */
    readonly questions: readonly number[];
    readonly variants: readonly { readonly id: string; readonly title: string }[];
  }
  interface Chapter {
    readonly title: string;
    readonly scenes: readonly ListedScene[];
  }
  export const CHAPTERS: readonly Chapter[];
  /** The scenes of all chapters. */
  export const LIBRARY: readonly ListedScene[];
  /** Common beliefs and claims from slides, each with the scene or variant that tests it. */
  export const MYTHS: readonly {
    readonly statement: string;
    readonly scene: string;
    readonly variant: string | null;
  }[];
}

declare module 'virtual:search/scene-texts' {
  /** The English sentences of each scene and its variants. They include the answers to its questions. */
  export const SCENE_TEXTS: {
    readonly [id: string]: { readonly summary: readonly string[]; readonly body: readonly string[] };
  };
}

declare module 'virtual:demonstrations' {
  /** The files of src/scenes/demonstrations. `demonstrations.ts` gives them a type, and a test validates them. */
  export const DEMONSTRATIONS: readonly unknown[];
  /** For each language, their titles and sentences, keyed by the English text. */
  export const DEMONSTRATION_TRANSLATIONS: { readonly [language: string]: Readonly<Record<string, string>> };
  /** Scripts of plain Raft that expose a wrong custom rule which no broken rule resembles. */
  export const CUSTOM_RULE_SCRIPTS: readonly string[];
  export const EDITED_CODE_SCRIPTS: readonly string[];
}

declare module 'virtual:sayings/*' {
  /**
   * The scenes' texts in this language, keyed by the English text. Where scenes disagree, the key is the scene's
   * `about`, a line break and the English text. With `/protocols`, only those of the small protocol scenes.
   */
  export const scenes: Readonly<Record<string, string>>;
}

declare module 'virtual:scene-translations' {
  type Load = () => Promise<{ readonly scenes: Readonly<Record<string, string>> }>;
  /** Loaders of the `virtual:sayings` modules, for each language that has a folder in src/scenes. */
  export const SCENE_TRANSLATIONS: { readonly [language: string]: { readonly raft: Load; readonly protocols: Load } };
}

/** The page as a single HTML file. Only available in the package build (scripts/lib/build-package.ts). */
declare module 'virtual:one-file' {
  const html: string;
  export default html;
}
