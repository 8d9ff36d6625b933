import type { Scenario } from '#scenario/types.ts';
import { listSections, type Section } from './passages.ts';
import { SceneRun } from './scene-run.ts';
import type { Annotations, TranscribedRun } from './transcript.ts';
import { evaluateClaim } from './vocabulary.ts';

/** Lists the passages that have neither a claim nor a mark that says why they need none. */
export function listUnclaimedPassages({ name, sections }: TranscribedRun, annotations: Annotations): string[] {
  return sections.flatMap((section) =>
    section.passages
      .filter((passage) => passage.kind !== 'wrong')
      .filter((passage) => annotations.get(name, section, passage).every(({ kind }) => kind === 'tells'))
      .map(({ text }) => `${name}, ${section.heading}: ${text}`),
  );
}

export function listFalseClaims({ name, run, sections }: TranscribedRun, annotations: Annotations): string[] {
  return sections.flatMap((section) => listFalseClaimsOfSection(name, run, section, annotations));
}

function listFalseClaimsOfSection(name: string, run: SceneRun, section: Section, annotations: Annotations): string[] {
  const place = `${name}, ${section.heading}`;
  const { moment } = section;
  if (moment === undefined) return [`${place} is not reached`];

  const previousStep = findPreviousStep(run, section);
  const failures: string[] = [];
  for (const passage of section.passages) {
    if (passage.kind === 'wrong') continue;
    for (const { kind, value: claim } of annotations.get(name, section, passage)) {
      if (kind !== 'claim') continue;
      try {
        if (!evaluateClaim(claim, run, moment, previousStep)) failures.push(`${place}: ${claim}`);
      } catch (error) {
        failures.push(`${place}: ${claim} (${String(error)})`);
      }
    }
  }
  return failures;
}

/** Returns the step of the last stop before this section's own stop that shows an earlier moment, or 0. */
function findPreviousStep({ positions }: SceneRun, { stopIndex, moment }: Section): number {
  const steps = positions.slice(0, stopIndex ?? 0).map(({ asked }) => asked?.step ?? 0);
  return steps.findLast((step) => step < (moment?.step ?? 0)) ?? 0;
}

/** Returns the first thing that a scene says and that is false once its scenario has been changed, or null. */
export function findFalseClaimAfterChange(
  original: TranscribedRun,
  changed: Scenario,
  annotations: Annotations,
): string | null {
  const run = new SceneRun(changed, original.run.endUs);
  for (const section of listSections(run, undefined)) {
    const [failure] = listFalseClaimsOfSection(original.name, run, section, annotations);
    if (failure !== undefined) return failure;
  }
  return null;
}
