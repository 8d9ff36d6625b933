import type { en } from './en/index.ts';

/** The texts of the core in one language. English defines which exist, and which placeholders each has. */
export type Texts = typeof en;

/** Adds a feature's texts to those of the core. A group that both have, such as `inspector`, gets the members of both. */
export function mergeTexts<Core extends Texts, T extends object>(core: Core, own: T): Core & T {
  const merged: Record<string, unknown> = { ...core };
  for (const [name, group] of Object.entries(own)) {
    merged[name] = name in core ? Object.assign({}, merged[name], group) : group;
  }
  return merged as Core & T;
}
