import { MANUAL_PAGES, type ManualPage } from 'virtual:manual';
import { renderToStaticMarkup } from 'react-dom/server';
import { groupBy } from '#base/arrays.ts';
import { toManualAnchor } from '../anchor.ts';
import { Contents, renderBody, type StaticPage } from './layout.tsx';
import { APP_ROOT, renderManualMarkdown } from './manual-markdown.ts';

/** A shorter page needs no table of contents. */
const MIN_SECTIONS_FOR_CONTENTS = 4;

/** Renders the manual's index and each of its pages. */
export function renderManualPages(): StaticPage[] {
  return [renderIndex(), ...MANUAL_PAGES.map(renderManualPage)];
}

function renderIndex(): StaticPage {
  const title = 'Manual';
  const description = 'How to watch a Raft cluster, break it, debug it, teach with it and share it.';
  const body = renderBody(
    '../',
    <main className="pane prose manual-index">
      <h1>{title}</h1>
      <p>
        {description} New here? Start with <a href="tutorial/">the tutorial</a>.
      </p>
      <PageList current={null} />
    </main>,
  );
  return { path: 'manual/', title, description, body, isLive: false, preview: null };
}

function renderManualPage(page: ManualPage, position: number): StaticPage {
  const { name, title, group, headings } = page;
  const { html, files } = renderManualMarkdown(page);
  const sections = headings.filter((heading) => html.includes(`<h2 id="${toManualAnchor(heading)}"`));

  let content = html;
  if (sections.length >= MIN_SECTIONS_FOR_CONTENTS) {
    const contents = renderToStaticMarkup(<Contents headings={sections} toId={toManualAnchor} />);
    content = html.replace('<h2', (firstSection) => contents + firstSection);
  }
  content += renderToStaticMarkup(<Neighbours position={position} />);

  const body = renderBody(
    APP_ROOT,
    <div className="manual">
      {/* biome-ignore lint/security/noDangerouslySetInnerHtml: rendered from the project's own Markdown */}
      <main className="pane prose" dangerouslySetInnerHTML={{ __html: content }} />
      <PageList current={page} />
    </div>,
  );
  const description = `The Raftlight manual. ${group}: ${title}.`;
  return { path: `manual/${name}/`, title, description, body, isLive: false, preview: null, files };
}

/** `current` is null on the index. */
function PageList({ current }: { readonly current: ManualPage | null }) {
  const folder = current === null ? '' : '../';
  return (
    <nav className="manual-pages" aria-label="Manual">
      {groupBy(MANUAL_PAGES, ({ group }) => group).map((pages) => (
        <section key={pages[0].group}>
          <h2>{pages[0].group}</h2>
          {pages.map((page) => (
            <a key={page.name} href={`${folder}${page.name}/`} aria-current={page === current ? 'page' : undefined}>
              {page.title}
            </a>
          ))}
        </section>
      ))}
    </nav>
  );
}

function Neighbours({ position }: { readonly position: number }) {
  const previous = MANUAL_PAGES[position - 1];
  const next = MANUAL_PAGES[position + 1];
  return (
    <nav className="scene-neighbours" aria-label="Previous and next page">
      {previous && <a href={`../${previous.name}/`}>Previous: {previous.title}</a>}
      {next && <a href={`../${next.name}/`}>Next: {next.title}</a>}
    </nav>
  );
}
