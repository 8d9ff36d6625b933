// Builds the page and the package. Package managers run this when they pack the project or install it from git; Yarn 1
// runs no other script than `prepare` then. In a checkout, `npm ci` needs no build, and `npm install` only the first time.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const command = process.env['npm_command'];
const isBuilt = existsSync('lib/index.js') && existsSync('dist/raftlight.html');
if (command !== 'ci' && !(command === 'install' && isBuilt)) {
  for (const program of ['scripts/build.ts', 'scripts/lib/build-package.ts'])
    execFileSync(process.execPath, [program], { stdio: ['ignore', 'ignore', 'inherit'] });
}
