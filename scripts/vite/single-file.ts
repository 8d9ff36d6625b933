import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import type { Plugin } from 'vite';
import { BROWSER_CHECK } from './browsers.ts';
import { LICENSES_FILE } from './licenses.ts';
import { singleFilePolicy } from './policy.ts';

/** The name of the single-file build. */
const NAME = 'raftlight.html';
/** Shown without JavaScript. On iOS, a tapped file opens in a preview in which JavaScript cannot be enabled. */
const NO_SCRIPT =
  'An iPhone or iPad does not run this file. Open it on a computer, or open Raftlight at its web address and choose Share, Add to Home Screen.';

/**
 * Inlines scripts, styles, fonts and scenes into one self-contained page. It opens from a disk, where browsers do not
 * let a page load modules from other files. It is the only output of this build.
 */
export function singleFilePlugin(): Plugin {
  return {
    name: 'single-file',
    enforce: 'post', // after Vite has generated the HTML
    config: () => ({
      publicDir: false,
      build: {
        emptyOutDir: false,
        manifest: false,
        modulePreload: false,
        cssCodeSplit: false,
        assetsInlineLimit: Number.MAX_SAFE_INTEGER,
      },
    }),
    generateBundle: {
      order: 'post', // after the licences have been collected from the chunks
      handler(_, bundle) {
        const parts = { html: '', script: '', styles: '', licenses: '' };
        for (const [name, file] of Object.entries(bundle)) {
          if (file.type === 'chunk') parts.script += file.code;
          else if (name.endsWith('.html')) parts.html = String(file.source);
          else if (name.endsWith('.css')) parts.styles += String(file.source);
          else if (name === LICENSES_FILE) parts.licenses = String(file.source);
          Reflect.deleteProperty(bundle, name);
        }
        this.emitFile({ type: 'asset', fileName: NAME, source: assemble(parts) });
      },
    },
  };
}

interface Parts {
  readonly html: string;
  readonly script: string;
  readonly styles: string;
  readonly licenses: string;
}

function assemble({ html, script, styles, licenses }: Parts): string {
  const loader = buildLoader(script);
  const { 'http-equiv': name, content } = singleFilePolicy(BROWSER_CHECK, loader, script);
  const icon = Buffer.from(readFileSync('public/favicon.svg')).toString('base64');
  const head = [
    `<meta http-equiv="${name}" content="${content}">`,
    `<link rel="icon" type="image/svg+xml" href="data:image/svg+xml;base64,${icon}">`,
    '<meta name="raftlight-single-file">',
    `<script>${BROWSER_CHECK}</script>`,
    `<style>${styles}</style>`,
  ];
  const page = html
    .replace(/\s*<(script|link)\b(?=[^>]*\b(?:src|href)="\.\/)[^>]*>(<\/script>)?/g, '')
    .replace('</noscript>', ` ${NO_SCRIPT}</noscript>`)
    // Use replacer functions, so that `$` in the inserted text is not treated as a pattern.
    .replace(/(?<=<meta charset="utf-8" \/>)/, () => `\n    ${head.join('\n    ')}`)
    .replace(/(?=\s*<\/body>)/, () => `\n    <script type="module">${loader}</script>`);
  const externalReference = /<(?:script|link|img)[^>]*(?:src|href)="(?!data:|https:)[^"]*"/.exec(
    page.replace(loader, ''),
  );
  if (externalReference !== null) throw new Error(`The page in one file asks for another one: ${externalReference[0]}`);
  return `${page}<!--\n${licenses.replace(/--(!?>)/g, '- -$1')}-->\n`;
}

/**
 * Returns a loader that inflates the compressed script, which would be twice as long uncompressed because it has all
 * scenes in all languages. The result runs as an inline script that the policy allows by its hash. Base64 has no
 * character that could close the surrounding script tag.
 */
function buildLoader(code: string): string {
  const packed = deflateRawSync(code, { level: 9 }).toString('base64');
  return [
    `const bytes=Uint8Array.from(atob("${packed}"),(c)=>c.charCodeAt(0));`,
    "const stream=new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw'));",
    "const script=document.createElement('script');",
    "script.type='module';",
    'script.textContent=await new Response(stream).text();',
    'document.head.append(script);',
  ].join('\n');
}
