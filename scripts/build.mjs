// npm run build: builds the page into dist/ for a web server, plus a single-file version in the same folder.
import { build } from 'vite';

await build({ logLevel: 'warn' });
await build({ mode: 'single', logLevel: 'warn' });
console.log('dist/ has the page for a web server, and dist/raftlight.html is the whole page in one file');
