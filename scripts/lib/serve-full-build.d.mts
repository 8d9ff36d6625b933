import type { IncomingMessage, ServerResponse } from 'node:http';

export function serveFullBuild(
  folder: string,
  build: Promise<boolean>,
): (request: IncomingMessage, response: ServerResponse, next: () => void) => Promise<void>;
