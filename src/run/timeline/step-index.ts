import { lowerBound } from '../../base/arrays.ts';
import type { Address } from '../../engine/simulation/types.ts';

/** What a step is worth jumping to. A step can be several of these at once. */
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
  /** The regular beat, and nothing came of it: a heartbeat that leaves or arrives, or its answer that arrives. */
  heartbeat: 1024,
} as const;
export type StepMarkName = keyof typeof StepMark;

const CHUNK_ROWS = 4096;

/** A step into which no message brought anything. */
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

/** Steps 0 .. `steps` of a run: when, whose, what. Append-only; a fork shares every full chunk. */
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

  /** `toldBy`: the step that sent the message which arrived in this one. */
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

  /** Whom the step happened to; null for the network as a whole. */
  server(step: number): Address | null {
    const address = this.getChunk(step).server[step % CHUNK_ROWS] ?? 0;
    return address === 0 ? null : address;
  }

  /** What kind of step it was (`StepKind`). */
  kind(step: number): number {
    return this.getChunk(step).kind[step % CHUNK_ROWS] ?? 0;
  }

  marks(step: number): number {
    return this.getChunk(step).marks[step % CHUNK_ROWS] ?? 0;
  }

  /** The step that sent the message which arrived in this one; null when none did. */
  sendStep(step: number): number | null {
    const sent = this.getChunk(step).sendStep[step % CHUNK_ROWS] ?? NO_STEP;
    return sent === NO_STEP ? null : sent;
  }

  /** The last step at or before a time; 0 when there is none. */
  stepAt(atUs: number): number {
    return lowerBound(1, this.length, (step) => this.atUs(step) <= atUs) - 1;
  }

  /** The nearest step after (direction 1) or before (-1) `step` that carries one of the marks; null when there is none. */
  nearest(step: number, marks: number, direction: 1 | -1): number | null {
    for (let other = step + direction; other >= 1 && other < this.length; other += direction) {
      if ((this.marks(other) & marks) !== 0) return other;
    }
    return null;
  }

  /** The rows up to and including `step`. */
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
