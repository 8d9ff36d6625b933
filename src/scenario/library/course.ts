import type { CustomRuleName } from '#engine/custom-rules/definitions.ts';

/** The kinds of step, in the order in which a chapter has them. */
export const COURSE_STEP_KINDS = ['article', 'scene', 'sequel', 'task', 'rule'] as const;
export type CourseStepKind = (typeof COURSE_STEP_KINDS)[number];

interface Chapter {
  readonly id: string;
  /** The anchor in the article at which this chapter's reading starts. The reading ends at the next chapter's anchor. */
  readonly article: string;
  readonly scene: string;
  /** A second scene. In part one it is not in the playlist, whose scenes links rely on. */
  readonly sequel?: string;
  readonly task: string;
  readonly rule?: CustomRuleName;
}

const PART_ONE = [
  { id: 'order', article: 'one-server-one-value', scene: 'same-log', task: 'one-command' },
  { id: 'elections', article: 'is-anybody-there', scene: 'first-election', task: 'new-leader' },
  {
    id: 'majorities',
    article: 'why-a-majority',
    scene: 'shared-voter',
    task: 'two-leaders',
    rule: 'win',
  },
  {
    id: 'log',
    article: 'the-log',
    scene: 'when-it-is-done',
    sequel: 'half-copied',
    task: 'three-are-enough',
  },
  { id: 'twoLeaders', article: 'two-leaders', scene: 'two-leaders', task: 'different-entries', rule: 'stepDown' },
  {
    id: 'repair',
    article: 'repairing-logs',
    scene: 'leftover-entry',
    task: 'remove-an-entry',
    rule: 'accept',
  },
  {
    id: 'voteRule',
    article: 'the-stale-candidate',
    scene: 'up-to-date-log',
    task: 'longer-log-wins',
    rule: 'vote',
  },
  {
    id: 'trap',
    article: 'the-last-trap',
    scene: 'last-trap',
    task: 'replace-a-majority',
    rule: 'commit',
  },
] as const satisfies readonly Chapter[];

const PART_TWO = [
  { id: 'snapshots', article: 'a-log-without-end', scene: 'too-far-behind', task: 'install-a-snapshot' },
  {
    id: 'members',
    article: 'changing-the-members',
    scene: 'old-and-new',
    sequel: 'removed-but-running',
    task: 'outlive-the-majority',
  },
  { id: 'clients', article: 'asking-twice', scene: 'asked-twice', sequel: 'ask-before-reading', task: 'run-it-twice' },
] as const satisfies readonly Chapter[];

export type CourseChapter = Chapter & { readonly id: (typeof PART_ONE | typeof PART_TWO)[number]['id'] };

export interface CoursePart {
  /** The name of the playlist that is active while the user is in this part. */
  readonly playlist: 'course' | 'course-2';
  /** The folder of its page of the article, relative to the app. */
  readonly articlePage: string;
  /** The anchor at which the last chapter's reading ends. */
  readonly articleEnd: string;
  readonly chapters: readonly CourseChapter[];
}

/** The parts of the course. They follow the article, and a step uses only what the earlier ones have introduced. */
export const COURSE_PARTS: readonly [CoursePart, CoursePart] = [
  { playlist: 'course', articlePage: 'article/', articleEnd: 'all-of-it-on-one-page', chapters: PART_ONE },
  { playlist: 'course-2', articlePage: 'article-2/', articleEnd: 'the-rest-on-one-page', chapters: PART_TWO },
];

export const COURSE_CHAPTERS = COURSE_PARTS.flatMap(({ chapters }) => chapters);

export function isCoursePlaylist(name: string | undefined): boolean {
  return COURSE_PARTS.some(({ playlist }) => playlist === name);
}
