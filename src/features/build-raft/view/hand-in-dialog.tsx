import { useEffect, useMemo, useState } from 'react';
import { EXERCISE_PROGRAM_ID, findProgram } from '#features/debugger/code/editing/programs.ts';
import { compileProgram } from '#languages/code/model/program.ts';
import { Button } from '#page/controls/button.tsx';
import { TextField } from '#page/controls/fields.tsx';
import { ModalDialog, SandboxWarning, ValidationErrorList } from '#page/controls/modal-dialog.tsx';
import { useJob } from '#page/hooks/use-job.ts';
import { downloadFile } from '#page/sharing/save-file.ts';
import { CopyField } from '#page/sharing/share-dialog.tsx';
import { useFeatureTexts } from '#page/store/texts.ts';
import { getPageBaseUrl, isLocalUrl } from '#page/store/view/page-url.ts';
import { encodeStartLink, isLinkTooLong } from '#scenario/links/link.ts';
import { whileBusy } from '#scheduler/busy.ts';
import { deflateCompression } from '#scheduler/compression.ts';
import { scoreVersions } from '../model/score.ts';
import { signProgram } from '../model/signature.ts';
import { getSolution } from '../model/solution.ts';
import { buildProgress, useAssignedStep, useDueStep } from '../state/progress.ts';
import { getBuildTexts } from '../texts/index.ts';

/** Shows the score of one version of a student's program, and offers that version as a link and as a file. */
export default function HandInDialog({ request }: { readonly request: { readonly step: number } }) {
  const { build, dialogs, embed } = useFeatureTexts(getBuildTexts);
  const { handingIn } = build;
  const dueStep = useDueStep();
  const [{ latest, earlier, errorLine }] = useState(listVersions);
  const [usesBetter, setUsesBetter] = useState(false);
  const [name, setName] = useState('');
  const [problems, setProblems] = useState<readonly string[]>([]);

  const score = useMemo(() => () => scoreVersions(latest, earlier, dueStep), [latest, earlier, dueStep]);
  const { latestScore, better = null } = useJob(score, { renderSliceMs: 0, isUrgent: true }) ?? {};
  const { code, passedStep } = usesBetter && better !== null ? better : { code: latest, passedStep: latestScore };
  const signed = signProgram(code, name);
  const link = useLink(signed, useAssignedStep() ?? request.step);

  return (
    <ModalDialog title={build.handIn}>
      <p className="window-note" role="status">
        <b>{passedStep === undefined ? build.scoring : build.score(passedStep, dueStep)}</b>{' '}
        {usesBetter ? handingIn.isEarlier : better !== null && handingIn.hasBetter(better.passedStep, dueStep)}
      </p>
      {errorLine !== undefined && !usesBetter && <ValidationErrorList problems={[handingIn.hasError(errorLine)]} />}
      <TextField label={handingIn.name} value={name} onChange={setName} />
      <p className="window-note">{handingIn.about}</p>
      <CopyField
        label={dialogs.share.link}
        text={link ?? dialogs.share.making}
        isReady={link !== null}
        button={dialogs.share.copy}
        copied={handingIn.copied}
        onProblem={(problem) => setProblems([problem])}
      />
      <ValidationErrorList problems={problems} />
      {link !== null && isLinkTooLong(link) && <p className="window-note">{dialogs.share.tooLong}</p>}
      {isLocalUrl(getPageBaseUrl().url) && <p className="window-note">{embed.onlyHere}</p>}
      <SandboxWarning />
      <footer>
        {better !== null && (
          <Button variant="secondary" onClick={() => setUsesBetter(!usesBetter)}>
            {usesBetter ? handingIn.useLatest : handingIn.useBetter}
          </Button>
        )}
        <Button variant="secondary" onClick={() => downloadFile('raft.py', signed)}>
          {dialogs.share.save}
        </Button>
      </footer>
    </ModalDialog>
  );
}

/** Lists the versions that can run, since a link holds no other. `errorLine` is that of the editor's text. */
function listVersions(): { latest: string; earlier: string[]; errorLine: number | undefined } {
  const { text = getSolution(0), ranText, earlier: saved = [] } = findProgram(EXERCISE_PROGRAM_ID) ?? {};
  const texts = new Set([text, ranText, buildProgress.get().best?.code, ...saved.map((version) => version.text)]);
  const [latest = getSolution(0), ...earlier] = [...texts].filter(
    (each): each is string => typeof each === 'string' && compileProgram(each, {}).ok,
  );

  const compiled = compileProgram(text, {});
  return { latest, earlier, errorLine: compiled.ok ? undefined : compiled.error[0]?.line };
}

/** Returns null until the link to this very code is ready. */
function useLink(code: string, step: number): string | null {
  const [built, setBuilt] = useState<{ readonly code: string; readonly hash: string } | null>(null);

  useEffect(() => {
    let isCurrent = true;
    const encoding = encodeStartLink({ raftlight: 1, servers: 3, code }, { build: String(step) }, deflateCompression);
    void whileBusy(encoding).then((hash) => isCurrent && setBuilt({ code, hash }));
    return () => {
      isCurrent = false;
    };
  }, [code, step]);

  return built?.code === code ? getPageBaseUrl().url + built.hash : null;
}
