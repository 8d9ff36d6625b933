import { lowerBound } from '#base/arrays.ts';
import type { Address } from '#engine/simulation/types.ts';

/** Bit flags that classify a step, for filtering and jumping. A step can have several. */
export const StepMark = {
  roleChanged: 1,
  delivered: 2,
  committed: 4,
  clientAnswered: 8,
  violation: 16,
  termChanged: 32,
  action: 64,
  lost: 128,
  logChanged: 256,
  upOrDown: 512,
  /** A heartbeat is sent, received or acknowledged without any effect. */
  heartbeat: 1024,
} as const;
export type StepMarkName = keyof typeof StepMark;

/** A fork copies the last chunk, so each action that undo keeps costs one. */
const CHUNK_ROWS = 1024;

/** Stored as the send step of a step in which no message was delivered. */
const NO_STEP = -1;

/** One row per step, in typed arrays: 16 bytes a step instead of an object. */
class Chunk {
  private readonly bytes = new ArrayBuffer(16 * CHUNK_ROWS);
  readonly atUs = new Float64Array(this.bytes, 0, CHUNK_ROWS);
  readonly sendStep = new Int32Array(this.bytes, 8 * CHUNK_ROWS, CHUNK_ROWS);
  readonly marks = new Uint16Array(this.bytes, 12 * CHUNK_ROWS, CHUNK_ROWS);
  readonly server = new Uint8Array(this.bytes, 14 * CHUNK_ROWS, CHUNK_ROWS);
  readonly kind = new Uint8Array(this.bytes, 15 * CHUNK_ROWS, CHUNK_ROWS);
}

/** The time, host and kind of steps 0 to `steps` of a run. Append-only; a fork shares all full chunks. */
export class StepIndex {
  private readonly chunks: Chunk[];
  private length: number;

  private constructor(chunks: Chunk[], length: number) {
    this.chunks = chunks;
    this.length = length;
  }

  static empty(): StepIndex {
    return new StepIndex([], 0);
  }

  /** The number of the last step. */
  get steps(): number {
    return this.length - 1;
  }

  /** Appends a step. `sendStep` is the step that sent the message delivered in this one. */
  push(atUs: number, server: Address | null, kind: number, marks: number, sendStep: number | null = null): void {
    const row = this.length % CHUNK_ROWS;
    if (row === 0) this.chunks.push(new Chunk());
    const chunk = this.chunks[this.chunks.length - 1] as Chunk;
    chunk.atUs[row] = atUs;
    chunk.server[row] = server ?? 0;
    chunk.kind[row] = kind;
    chunk.marks[row] = marks;
    chunk.sendStep[row] = sendStep ?? NO_STEP;
    this.length++;
  }

  addMark(step: number, mark: number): void {
    const chunk = this.getChunk(step);
    chunk.marks[step % CHUNK_ROWS] = (chunk.marks[step % CHUNK_ROWS] ?? 0) | mark;
  }

  private getChunk(step: number): Chunk {
    const chunk = this.chunks[Math.floor(step / CHUNK_ROWS)];
    if (chunk === undefined || step >= this.length) throw new RangeError(`step ${step} is not in 0..${this.steps}`);
    return chunk;
  }

  atUs(step: number): number {
    return this.getChunk(step).atUs[step % CHUNK_ROWS] ?? 0;
  }

  /** Returns the host on which the step happened, or null for a network step. */
  server(step: number): Address | null {
    const address = this.getChunk(step).server[step % CHUNK_ROWS] ?? 0;
    return address === 0 ? null : address;
  }

  /** Returns the step's `StepKind`. */
  kind(step: number): number {
    return this.getChunk(step).kind[step % CHUNK_ROWS] ?? 0;
  }

  marks(step: number): number {
    return this.getChunk(step).marks[step % CHUNK_ROWS] ?? 0;
  }

  /** Returns the step that sent the message delivered in this one, or null if none was delivered. */
  sendStep(step: number): number | null {
    const sent = this.getChunk(step).sendStep[step % CHUNK_ROWS] ?? NO_STEP;
    return sent === NO_STEP ? null : sent;
  }

  /** Returns the last step at or before a time, or 0 if there is none. */
  stepAt(atUs: number): number {
    return lowerBound(1, this.length, (step) => this.atUs(step) <= atUs) - 1;
  }

  /** Returns the nearest step after (1) or before (-1) `step` that has one of the marks, or null. */
  nearest(step: number, marks: number, direction: 1 | -1): number | null {
    for (let other = step + direction; other >= 1 && other < this.length; other += direction) {
      if ((this.marks(other) & marks) !== 0) return other;
    }
    return null;
  }

  /** Returns a new index with the rows up to and including `step`. */
  fork(step: number): StepIndex {
    const length = step + 1;
    const full = Math.floor(length / CHUNK_ROWS);
    const chunks = this.chunks.slice(0, full);
    const partial = this.chunks[full];
    if (length % CHUNK_ROWS !== 0 && partial !== undefined) {
      const copy = new Chunk();
      copy.atUs.set(partial.atUs);
      copy.server.set(partial.server);
      copy.kind.set(partial.kind);
      copy.marks.set(partial.marks);
      copy.sendStep.set(partial.sendStep);
      chunks.push(copy);
    }
    return new StepIndex(chunks, length);
  }
}

/** Returns whether the index shows that a step only carries a heartbeat, so that it need not be explained. */
export function isQuietStep({ index }: { readonly index: StepIndex }, step: number): boolean {
  return (index.marks(step) & (StepMark.heartbeat | StepMark.action | StepMark.violation)) === StepMark.heartbeat;
}
