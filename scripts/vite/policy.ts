import { createHash } from 'node:crypto';
import type { Plugin } from 'vite';

/**
 * Adds a content security policy that enforces the page's promise to contact no other origin. Styles may be inline
 * (React and framer-motion set them); scripts may not.
 */
export function contentSecurityPolicy(): Plugin {
  return {
    name: 'content-security-policy',
    apply: 'build', // the dev server needs inline scripts
    transformIndexHtml: () => [{ tag: 'meta', attrs: policyTag(SERVED_PAGE_DIRECTIVES), injectTo: 'head-prepend' }],
  };
}

const SERVED_PAGE_DIRECTIVES = [
  "default-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data: blob:",
  "font-src 'self' data:",
  "worker-src 'self' blob:",
  "object-src 'none'",
  "base-uri 'none'",
];

/** Returns the policy of a static page, which may also run one inline script. */
export function staticPagePolicy(script: string): string {
  return [...SERVED_PAGE_DIRECTIVES, `script-src 'self' ${scriptHash(script)}`].join('; ');
}

/**
 * Returns the content security policy of the single-file page: it may run these scripts and use inline resources, but
 * make no requests.
 */
export function singleFilePolicy(...scripts: readonly string[]): {
  readonly 'http-equiv': string;
  readonly content: string;
} {
  return policyTag([
    "default-src 'none'",
    `script-src ${scripts.map(scriptHash).join(' ')}`,
    "style-src 'unsafe-inline'",
    'img-src data: blob:',
    'font-src data:',
    'worker-src blob:',
    "base-uri 'none'",
  ]);
}

function scriptHash(script: string): string {
  return `'sha256-${createHash('sha256').update(script).digest('base64')}'`;
}

function policyTag(rules: readonly string[]) {
  return { 'http-equiv': 'Content-Security-Policy', content: rules.join('; ') };
}
