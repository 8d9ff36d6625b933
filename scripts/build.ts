// npm run build: builds the page into dist/ for a web server, plus a single-file version in the same folder.
import { build } from 'vite';
import { checkBuild, PAGE_INPUTS } from './lib/build-stamp.ts';

const { markFresh } = checkBuild('dist', PAGE_INPUTS);
await build({ logLevel: 'warn' });
await build({ mode: 'single', logLevel: 'warn' });
markFresh();
console.log('dist/ has the page for a web server, and dist/raftlight.html is the whole page in one file');
