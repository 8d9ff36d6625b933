import type { Result } from './result.ts';

/** Raw deflate (RFC 1951). */
export interface Compression {
  deflate(bytes: Uint8Array): Promise<Uint8Array>;
  /** Stops as soon as there are more than `limit` bytes. */
  inflate(bytes: Uint8Array, limit: number): Promise<Result<Uint8Array, 'tooLarge' | 'damaged'>>;
}
