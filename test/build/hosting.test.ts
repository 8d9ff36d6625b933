import { readFileSync } from 'node:fs';
import { build, type HtmlTagDescriptor } from 'vite';
import { describe, expect, test } from 'vitest';
import { linkPreviewPlugin } from '../../scripts/vite/hosting.ts';

/** Returns the tags added to the page as name-value pairs, and the oEmbed response. */
async function buildTags(address: string | undefined): Promise<{ tags: Map<string, unknown>; oembed: unknown }> {
  const tags = new Map<string, unknown>();
  let oembed: unknown = null;
  const plugin = linkPreviewPlugin(address);
  const transform = plugin.transformIndexHtml as () => HtmlTagDescriptor[];
  for (const { attrs = {} } of transform()) {
    const { property, name, rel, content, href } = attrs as Record<string, string>;
    tags.set(property ?? name ?? rel ?? '', content ?? href);
  }
  await build({
    configFile: false,
    logLevel: 'silent',
    publicDir: false,
    plugins: [
      plugin,
      { name: 'empty', resolveId: (id) => (id === 'empty' ? id : null), load: (id) => (id === 'empty' ? '' : null) },
      {
        name: 'look',
        generateBundle: {
          order: 'post',
          handler: (_, bundle) => {
            const file = bundle['oembed.json'];
            if (file?.type === 'asset') oembed = JSON.parse(String(file.source));
          },
        },
      },
    ],
    build: { write: false, rolldownOptions: { input: 'empty' } },
  });
  return { tags, oembed };
}

describe('link preview metadata', () => {
  test('has absolute URLs if the site URL is known', async () => {
    const { tags, oembed } = await buildTags('https://example.org/raftlight');
    expect(tags.get('canonical')).toBe('https://example.org/raftlight/');
    expect(tags.get('alternate')).toBe('https://example.org/raftlight/oembed.json');
    expect(tags.get('og:image')).toBe('https://example.org/raftlight/preview.png');
    expect(oembed).toMatchObject({ version: '1.0', type: 'rich', width: 800, height: 480 });
    const { html } = oembed as { html: string };
    expect(html).toContain('src="https://example.org/raftlight/#/scene/first-election?m=embed&amp;');
    expect(html).toContain(' width="800" height="480" ');
  });

  test('omits URLs and oEmbed if the site URL is unknown', async () => {
    const { tags, oembed } = await buildTags(undefined);
    expect([...tags.keys()]).toEqual(['og:type', 'og:title', 'og:description', 'twitter:card']);
    expect(oembed).toBeNull();
  });

  test('an invalid site URL fails the build', () => {
    expect(() => linkPreviewPlugin('raftlight')).toThrow('expected the address of the page');
    expect(() => linkPreviewPlugin('https://example.org/#/scene')).toThrow('expected the address of the page');
  });

  test('the preview image has its declared dimensions and a small file size', async () => {
    const { tags } = await buildTags('https://example.org/');
    const picture = readFileSync('public/preview.png');
    expect([picture.readUInt32BE(16), picture.readUInt32BE(20)]).toEqual([1200, 630]);
    expect([tags.get('og:image:width'), tags.get('og:image:height')]).toEqual(['1200', '630']);
    expect(picture.length).toBeLessThan(200_000);
  });
});
