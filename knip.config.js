export default {
  entry: [
    'src/package/cli/main.ts',
    'src/package/{index,element}.ts',
    // Programs that other programs run: see scripts/more/commands.json.
    'scripts/{lib,more}/*.mjs',
    'test/**/{main,*-main}.ts',
    'test/compat/*.setup.ts',
  ],
  project: ['src/**/*.{ts,tsx,css}', 'test/**/*.{ts,tsx}', 'scripts/**/*.mjs'],
  // What the package is built into names the frameworks of those who use it.
  ignore: ['lib/**'],
  // `npm run more -- exported-pictures` says so where they are not installed.
  ignoreBinaries: ['rsvg-convert', 'pdftotext', 'pdflatex', 'zbarimg'],
  compilers: {
    // A style sheet uses what it imports.
    css: (text) =>
      [
        ...text.matchAll(/(?<=@)import[^;]+/g),
        ...[...text.matchAll(/url\(("@[^"]+")\)/g)].map(([, file]) => `import ${file}`),
      ].join('\n'),
  },
};
