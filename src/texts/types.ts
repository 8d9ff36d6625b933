import type { Address } from '#engine/simulation/types.ts';
import type { RuleId } from '#raft/rules.ts';
import type { Texts } from './texts.ts';

/** Says where in its script a step of a run is. */
export interface ScriptLocator {
  /** Whether the run has edited code, whose lines the script's could be taken for. */
  readonly isBesideCode: boolean;
  /** Null for a step after the script. */
  readonly findLine: (step: number) => number | null;
  readonly getText: (line: number) => string;
}

/** Returns the display name of a server, client or process. Every sentence about a run is built with one. */
export interface HostNamer {
  (address: Address): string;
  /** `isSmallProtocol` of the scenario, for code that has only its namer. Such hosts have no roles, disks or timers. */
  readonly isSmallProtocol?: boolean;
  /** Set if sentences are to speak a script's language: they name its lines, and give no times. */
  readonly script?: ScriptLocator;
}

/** What every sentence about a run is built from: the texts of a language, and the names of the hosts. */
export interface TextContext {
  readonly texts: Texts;
  readonly name: HostNamer;
}

/** A localized explanation of how a rule decided. */
interface DecisionExplanation {
  readonly rule: RuleId;
  readonly why: string;
}

/** The localized description of an event. */
export interface EventText {
  /** A short title without a full stop, such as `S5 grants its vote to S3`. */
  readonly title: string;
  /** One or two self-contained sentences. */
  readonly sentence: string;
}

/** An event with the reason for its outcome, if a rule decided it. */
export interface ExplainedEvent extends EventText {
  readonly ruling: DecisionExplanation | null;
}
