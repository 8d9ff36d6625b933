import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';
import type { Address } from '#engine/simulation/types.ts';
import type { Statement } from '#story/facts/types.ts';

/** A file in `figures/`: a scenario with one more member. docs/contributing/recipes.md describes it. */
export interface FigureFile {
  readonly title: string;
  /** The name of another figure, whose scenario this one shows in another way. */
  readonly scenarioOf?: string;
  readonly actions?: readonly unknown[];
  readonly figure: {
    readonly endMs: number;
    /** Changes that only the article needs, in a scenario that the search for counterexamples uses too. */
    readonly sets?: Assignments;
    readonly picture: Picture;
    /** The marks that the text has introduced so far. */
    readonly shows?: readonly OptionalMark[];
    readonly controls?: readonly FigureControl[];
    readonly question?: Question;
    /** The first one whose condition holds at the end is shown, so a caption cannot contradict the run. */
    readonly captions: readonly Caption[];
  };
}

/** `history` adds the clients' sessions and the marks of recent events, such as erased entries. */
type OptionalMark = 'votes' | 'terms' | 'commits' | 'tallies' | 'history';

/** `toy` is the opening cluster, in which a click crashes or restarts a server. */
type Picture = StoryPicture | RacePicture | MomentsPicture | GroupsPicture | { readonly kind: 'toy' };

/** Draws the story without times. It omits remarks about Raft's rules, which the reader has not learned yet. */
export interface StoryPicture {
  readonly kind: 'story';
  readonly fromMs?: number;
  /** What has happened before the first row. */
  readonly heading?: string;
  /** Whether narrow lanes show the last entry with its command, instead of the terms of all entries. */
  readonly showsLastEntry?: boolean;
  /** The facts that the figure does not tell. A row with no other facts is left out. */
  readonly omits?: readonly Omission[];
  /** Whether to leave out why a server refuses a vote, wins or steps down. */
  readonly omitsReasons?: boolean;
  /** Whether sentences name entries by their index, instead of their command. */
  readonly namesByIndex?: boolean;
  /** Remarks, each at the row in which its condition first holds. */
  readonly notes?: readonly (Caption & { readonly if: string })[];
}

interface Omission {
  readonly facts: readonly Statement['kind'][];
  /** A condition. A fact is omitted only if the condition holds at the fact's first step. */
  readonly if?: string;
}

/** Draws the story's lanes with time to scale, to show which event comes first and by how much. */
export interface RacePicture {
  readonly kind: 'race';
  /** The length of the lanes in px. */
  readonly height: number;
}

/** Draws a panel for each moment: a server table, a space-time diagram with bars, or a playable cluster. */
export interface MomentsPicture {
  readonly kind: 'moments';
  readonly panels: readonly {
    readonly draws: 'ring' | 'table' | 'bars';
    readonly heading?: string;
    /** By default the end. */
    readonly atMs?: number;
    /** Makes the panel show a variant of the run. */
    readonly sets?: Assignments;
  }[];
}

/** Draws two groups among five servers. Conditions can use their sizes: `$first`, `$second` and `$shared`. */
export interface GroupsPicture {
  readonly kind: 'groups';
  /** The server that asks the second group for votes. Without it, the servers have no state. */
  readonly candidate?: Address;
}

/** New values for members of the scenario, by paths such as `actions.1.at`. `$` stands for the control's value. */
export type Assignments = Readonly<Record<string, unknown>>;

export interface DragControl {
  readonly kind: 'drag';
  readonly label: string;
  /** The word on the handle. */
  readonly handle: string;
  /** The server whose event or timer is dragged. Without it, a ring has the handle on the cut behind server `value`. */
  readonly server?: Address;
  /** In ascending order. */
  readonly values: readonly number[];
  readonly value: number;
  readonly unit: string;
  readonly sets?: Assignments;
  /** Further assignments for single values. */
  readonly setsAt?: Readonly<Record<string, Assignments>>;
}

interface GroupControl {
  readonly kind: 'group';
  readonly label: string;
  readonly members: readonly Address[];
  /** Servers that the reader can neither add nor remove. */
  readonly fixed?: readonly Address[];
  /** Applies to each member that is not fixed, with `#` in a path for its position among the servers. */
  readonly sets?: Assignments;
}

interface RangeControl {
  readonly kind: 'range';
  readonly label: string;
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly value: number;
  readonly unit?: string;
  readonly sets: Assignments;
}

interface ChoiceControl {
  readonly kind: 'choice';
  readonly label: string;
  readonly options: readonly { readonly label: string; readonly sets: Assignments }[];
}

interface RuleControl {
  readonly kind: 'rule';
  readonly label: string;
  readonly rule: CustomRuleName;
  /** The whole rule, in which `$` stands for the part that the reader writes. */
  readonly template: string;
  readonly examples: readonly { readonly label: string; readonly value: string }[];
}

export type FigureControl = DragControl | GroupControl | RangeControl | ChoiceControl | RuleControl;

/** A prediction. Until the reader has made it, it covers the picture from `fromMs` on. */
export interface Question {
  readonly asks: string;
  readonly fromMs: number;
  /** Exactly one condition holds at the end of the first run. */
  readonly choices: readonly { readonly says: string; readonly holds: string }[];
}

export interface Caption {
  readonly if?: string;
  /** Queries in braces are replaced by their values. */
  readonly says: string;
  /** Whether the caption reports that something has gone wrong. */
  readonly isHarm?: boolean;
}
