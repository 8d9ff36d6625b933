import type { CSSProperties, ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { SvgCanvas, SvgMarks } from '#picture/svg/drawing.tsx';
import { Logo } from '#picture/svg/icons.tsx';
import { SVG_PATTERN_DEFS } from '#picture/svg/page-paint.ts';
import type { Panel } from '../pictures/panel.ts';

/** A page that is written at build time. scripts/vite/static-pages.ts adds the head. */
export interface StaticPage {
  /** Its folder, relative to the app, with a trailing slash. */
  readonly path: string;
  /** Further folders at the same depth that serve this page, because shared links can name a scene by an alias. */
  readonly aliasPaths?: readonly string[];
  readonly title: string;
  readonly description: string;
  /** The HTML of the body. */
  readonly body: string;
  /** Whether it needs the script of the live figures. */
  readonly isLive: boolean;
  /** The standalone SVG from which its link preview is made. Null takes the app's. */
  readonly preview: string | null;
  /** The project's files that are copied into its folder. */
  readonly files?: readonly string[];
}

/** Renders a page's body around its content. `root` is the relative address of the app. */
export function renderBody(root: string, content: ReactNode): string {
  const patterns = `<svg class="patterns" aria-hidden="true">${SVG_PATTERN_DEFS}</svg>`;
  const html = renderToStaticMarkup(
    <>
      <header className="site-head">
        <a href={root}>
          <Logo /> Raftlight
        </a>
        <nav aria-label="Site">
          <a href={`${root}article/`}>Article</a>
          <a href={`${root}#/learn`}>Learn</a>
          <a href={`${root}#/learn/scenes`}>Scenes</a>
          <a href={`${root}#/teach`}>Teach</a>
          <a href={`${root}manual/`}>Manual</a>
        </nav>
      </header>
      {content}
    </>,
  );
  // A figure has tips only once the script has redrawn it.
  return html.replace(/ data-meaning="[^"]*"/g, '') + patterns;
}

interface ContentsProps {
  readonly headings: readonly string[];
  readonly toId: (heading: string) => string;
}

export function Contents({ headings, toId }: ContentsProps) {
  return (
    <nav className="contents" aria-label="Contents">
      <ol>
        {headings.map((heading) => (
          <li key={heading}>
            <a href={`#${toId(heading)}`}>{heading}</a>
          </li>
        ))}
      </ol>
    </nav>
  );
}

interface PanelsProps {
  readonly panels: readonly Panel[];
  /** Returns the controls that lie on a panel. */
  readonly renderOverlay?: (panel: Panel) => ReactNode;
}

/** A panel keeps its aspect ratio whatever is drawn into it later, so the page never shifts. */
export function Panels({ panels, renderOverlay }: PanelsProps) {
  return (
    <div className="panels">
      {panels.map((panel) => {
        const { title, width, height, marks, screen } = panel;
        const size: CSSProperties & Record<string, number> = { '--width': width, '--height': height };
        return (
          <div key={screen ?? title} className="panel" data-screen={screen} style={size}>
            <SvgCanvas viewBox={`0 0 ${width} ${height}`} role="img" aria-label={title}>
              <SvgMarks marks={marks} />
            </SvgCanvas>
            {renderOverlay?.(panel)}
          </div>
        );
      })}
    </div>
  );
}
