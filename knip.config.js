export default {
  entry: [
    'src/package/cli/main.ts',
    'src/package/{index,element}.ts',
    // The compiler imports these for JSX.
    'src/page/jsx/*-runtime.ts',
    // Built by scripts/vite/static-pages.ts.
    'src/features/article/{build/pages,live/main}.ts',
    // Built by vite.config.ts and scripts/vite/covers.ts.
    'src/page/preview/{run-preview,scene-cover,draw-covers}.ts',
    // Scripts that are started by other scripts: see scripts/more/commands.json.
    'scripts/lib/{build-package,ensure-browsers}.ts',
    'scripts/more/*.ts',
    'scripts/{bench,compare/main,docs/main,lib/engine-report}.ts',
    'plugins/*/scripts/*',
    '{test,plugins}/**/*.spec.ts',
    // Imported by a path that contains the language.
    'src/texts/*/protocols/index.ts',
    // Its exports are spread into the message table.
    'src/texts/*/tables.ts',
  ],
  project: ['{src,plugins}/**/*.{ts,tsx,css}', 'test/**/*.{ts,tsx}', 'scripts/**/*.{ts,tsx}'],
  // The built package's type declarations import the frameworks of its users.
  ignore: ['lib/**'],
  // Only the compiler imports `#jsx`.
  ignoreIssues: { 'package.json': ['subpaths'] },
  // Optional programs. `npm run more -- exported-pictures` reports it if they are not installed.
  ignoreBinaries: ['rsvg-convert', 'pdflatex', 'zbarimg'],
  compilers: {
    // Treat a style sheet's `@import`s and package `url()`s as imports.
    css: (text) =>
      [
        ...text.matchAll(/(?<=@)import[^;]+/g),
        ...[...text.matchAll(/url\(("@[^"]+")\)/g)].map(([, file]) => `import ${file}`),
      ].join('\n'),
  },
};
