import { useEffect, useState } from 'react';
import { type FileSharingCosts, measureFileSharingCosts } from '#engine/safety/file-costs.ts';
import { loadSceneScenario } from '#scenario/library/scene.ts';
import { scenarioToSpec } from '#scenario/spec.ts';
import { pageState } from '#scheduler/page-lifetime.ts';
import { LoadingPlaceholder } from '../../loading/error-boundary.tsx';
import { useTexts } from '../../store/texts.ts';

const SCENE = 'who-has-the-file';
const VARIANTS = { index: null, flooding: 'flooding', 'super-peers': 'super-peers', tracker: 'tracker' } as const;
type System = keyof typeof VARIANTS;
type CostRows = readonly (readonly [System, FileSharingCosts])[];

const measurement = pageState<{ costs: Promise<CostRows> | null }>(() => ({ costs: null }));

/** Simulates the same lookup in the scene's four variants, which takes a few hundredths of a second each. */
async function measureAll(): Promise<CostRows> {
  const rows: [System, FileSharingCosts][] = [];
  for (const [system, variant] of Object.entries(VARIANTS) as [System, string | null][]) {
    const scene = await loadSceneScenario(SCENE, variant);
    if (scene.ok) rows.push([system, measureFileSharingCosts(scenarioToSpec(scene.value))]);
  }
  return rows;
}

/** Table that compares four ways of finding a file. */
export default function FileSystemComparison() {
  const [rows, setRows] = useState<CostRows>([]);
  useEffect(() => {
    const cache = measurement();
    cache.costs ??= measureAll();
    void cache.costs.then(setRows);
  }, []);

  const { protocolTexts, protocols } = useTexts();
  const { filesTable: labels } = protocolTexts;
  if (rows.length === 0) return <LoadingPlaceholder />;

  return (
    <table>
      <caption>{labels.title}</caption>
      <thead>
        <tr>
          {[labels.system, labels.messages, labels.took, labels.questions, labels.parts, labels.survives].map(
            (head) => (
              <th key={head} scope="col">
                {head}
              </th>
            ),
          )}
        </tr>
      </thead>
      <tbody>
        {rows.map(([system, { messages, tookUs, questions, parts, survives }]) => (
          <tr key={system}>
            <th scope="row">{labels.systems[system]}</th>
            <td>{messages}</td>
            <td>{protocols.time(String(tookUs / 1000))}</td>
            <td>{questions}</td>
            <td>{parts}</td>
            <td>{survives ? labels.yes : labels.no}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
