import type { HtmlTagDescriptor, Plugin } from 'vite';

const TITLE = 'Raftlight';
const ABOUT = 'Watch a Raft cluster live, break it, rewind it, ask why, and send the exact moment as a link.';
const PICTURE = {
  file: 'preview.png',
  width: 1200,
  height: 630,
  alt: 'Five servers of a Raft cluster and their logs, with messages in flight',
};
/**
 * The scene that oEmbed consumers embed, since an oEmbed request never includes the URL hash. WordPress appends
 * `#?secret=` and more to the iframe's URL, which must not be parsed as part of the link.
 */
const SCENE = '#/scene/first-election?m=embed&from=oembed';
const SIZE = { width: 800, height: 480 };

/**
 * Adds the metadata that other programs use for link previews. Most of it needs absolute URLs, which come from
 * `RAFTLIGHT_URL` (docs/guides/sharing.md); without it, that part is omitted.
 */
export function linkPreviewPlugin(address: string | undefined): Plugin {
  const base = address === undefined ? null : toBaseUrl(address);
  return {
    name: 'hosting',
    apply: 'build',
    transformIndexHtml: () => [...aboutTags(), ...(base === null ? [] : addressTags(base))],
    generateBundle() {
      if (base === null) return;
      this.emitFile({
        type: 'asset',
        fileName: 'oembed.json',
        source: `${JSON.stringify(buildOembedResponse(base), null, 2)}\n`,
      });
    },
  };
}

/** Validates the page's URL and returns it with a trailing slash. */
export function toBaseUrl(address: string): string {
  if (!/^https?:\/\/[^?#\s]+$/.test(address)) {
    throw new Error(
      `RAFTLIGHT_URL: expected the address of the page, as in https://example.org/raftlight/: ${address}`,
    );
  }
  return address.endsWith('/') ? address : `${address}/`;
}

function meta(key: 'property' | 'name', name: string, content: string): HtmlTagDescriptor {
  return { tag: 'meta', attrs: { [key]: name, content }, injectTo: 'head' };
}

function aboutTags(): HtmlTagDescriptor[] {
  return [
    meta('property', 'og:type', 'website'),
    meta('property', 'og:title', TITLE),
    meta('property', 'og:description', ABOUT),
    meta('name', 'twitter:card', 'summary_large_image'),
  ];
}

function addressTags(base: string): HtmlTagDescriptor[] {
  const oembedLink = { rel: 'alternate', type: 'application/json+oembed', href: `${base}oembed.json`, title: TITLE };
  return [
    { tag: 'link', attrs: { rel: 'canonical', href: base }, injectTo: 'head' },
    { tag: 'link', attrs: oembedLink, injectTo: 'head' },
    meta('property', 'og:url', base),
    meta('property', 'og:image', base + PICTURE.file),
    meta('property', 'og:image:width', String(PICTURE.width)),
    meta('property', 'og:image:height', String(PICTURE.height)),
    meta('property', 'og:image:alt', PICTURE.alt),
  ];
}

/**
 * Builds the oEmbed response (https://oembed.com). WordPress keeps only the iframe's URL, title, width, height and
 * `frameborder`.
 */
export function buildOembedResponse(base: string) {
  const address = (base + SCENE).replaceAll('&', '&amp;');
  const size = `width="${SIZE.width}" height="${SIZE.height}" frameborder="0" style="max-width: 100%"`;
  return {
    version: '1.0',
    type: 'rich',
    provider_name: TITLE,
    provider_url: base,
    title: TITLE,
    html: `<iframe src="${address}" title="${TITLE}" ${size} allow="fullscreen; clipboard-write" loading="lazy"></iframe>`,
    ...SIZE,
    thumbnail_url: base + PICTURE.file,
    thumbnail_width: PICTURE.width,
    thumbnail_height: PICTURE.height,
  };
}
