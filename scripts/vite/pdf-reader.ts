import { readdirSync, readFileSync } from 'node:fs';
import type { Plugin } from 'vite';

const PACKAGE = 'node_modules/pdfjs-dist';

/** The folder of the build from which src/features/lecture/import/read-pdf.ts loads pdf.js. */
const PDF_FOLDER = 'pdf';

/**
 * The data that pdf.js asks for, with its licences. System fonts stand in for all standard fonts but the two of symbols,
 * so the Liberation fonts, which have another licence, stay out. So does the engine for a PDF's own scripts.
 */
const DATA_FILES: Readonly<Record<string, RegExp>> = {
  cmaps: /./,
  iccs: /./,
  standard_fonts: /^(FoxitSymbol|FoxitDingbats|LICENSE_FOXIT)/,
  wasm: /^(?!.*quickjs)/i,
};

/** Returns the path in the package for each path in the build. */
function listFiles(): Map<string, string> {
  // The modern build fails in the oldest supported browsers. Not every host knows the type of `.mjs`.
  const scripts = ['pdf', 'pdf.worker', 'pdf.renderer'].map((name) => [`${name}.js`, `legacy/build/${name}.min.mjs`]);
  const data = Object.entries(DATA_FILES).flatMap(([folder, pattern]) =>
    readdirSync(`${PACKAGE}/${folder}`)
      .filter((name) => pattern.test(name))
      .map((name) => [`${folder}/${name}`, `${folder}/${name}`]),
  );
  const all = [...scripts, ...data, ['LICENSE', 'LICENSE']];
  return new Map(all.map(([built, source]) => [`${PDF_FOLDER}/${built}`, `${PACKAGE}/${source}`]));
}

/** Copies pdf.js beside the page. It is no part of the bundle, so neither the offline copy nor the single file has it. */
export function pdfReaderPlugin(): Plugin {
  return {
    name: 'pdf-reader',
    generateBundle() {
      for (const [fileName, path] of listFiles())
        this.emitFile({ type: 'asset', fileName, source: readFileSync(path) });
    },
    configureServer({ middlewares }) {
      const files = listFiles();
      middlewares.use(({ url = '' }, response, next) => {
        const name = url.slice(1).replace(/\?.*/, '');
        const path = files.get(name);
        if (path === undefined) return next();
        if (name.endsWith('.js')) response.setHeader('content-type', 'text/javascript');
        response.end(readFileSync(path));
      });
    },
  };
}
