// npm run more -- tarball [FOLDER]: packs the built package, and prints the path of the file.
//
// An install from git needs the `prepare` script, but npm warns about that script when it installs a tarball. So this
// packs a copy whose package.json has nothing that only a checkout needs.
import { execSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { omit } from '#base/omit.ts';
import type PackageJson from '../../package.json';

const whole = JSON.parse(readFileSync('package.json', 'utf8')) as typeof PackageJson;
const manifest = omit(whole, 'scripts', 'devDependencies', 'overrides');

using folder = mkdtempDisposableSync(join(tmpdir(), 'raftlight-'));
const copy = folder.path;

// Copy whole top-level folders. npm applies the patterns of `files` when it packs.
const roots = manifest.files.map((pattern) => pattern.replace(/\/.*/, '')).filter((root) => existsSync(root));
for (const path of new Set(['README.md', 'LICENSE', ...roots])) cpSync(path, join(copy, path), { recursive: true });
writeFileSync(join(copy, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
const name = execSync('npm pack --silent', { cwd: copy, encoding: 'utf8' }).trim();
const tarball = resolve(process.argv[2] ?? '.', name);
cpSync(join(copy, name), tarball);
console.log(tarball);
