import { useEffect, useState } from 'react';
import { type FileSharingCosts, measureFileSharingCosts } from '../../engine/safety/file-costs.ts';
import { useText } from '../../page/state/text.ts';
import { loadSceneScenario } from '../../run/scenario/scene.ts';
import { scenarioToSpec } from '../../run/scenario/spec.ts';

const SCENE = 'who-has-the-file';
const VARIANTS = { index: null, flooding: 'flooding', 'super-peers': 'super-peers', tracker: 'tracker' } as const;
type System = keyof typeof VARIANTS;
type Counted = readonly (readonly [System, FileSharingCosts])[];

let counted: Promise<Counted> | null = null;

/** Plays the same question in the four variants of the scene. That takes a few hundredths of a second each. */
async function countAll(): Promise<Counted> {
  const rows: [System, FileSharingCosts][] = [];
  for (const [system, variant] of Object.entries(VARIANTS) as [System, string | null][]) {
    const scene = await loadSceneScenario(SCENE, variant);
    if (scene.ok) rows.push([system, measureFileSharingCosts(scenarioToSpec(scene.value))]);
  }
  return rows;
}

/** Four ways to find a file, side by side. */
export default function FileSystems() {
  const [rows, setRows] = useState<Counted>([]);
  useEffect(() => {
    counted ??= countAll();
    void counted.then(setRows);
  }, []);
  const { lessonTexts, lessons } = useText();
  const { filesTable: words } = lessonTexts;
  if (rows.length === 0) return null;
  return (
    <table className="file-systems">
      <caption>{words.title}</caption>
      <thead>
        <tr>
          {[words.system, words.messages, words.took, words.questions, words.parts, words.survives].map((head) => (
            <th key={head} scope="col">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(([system, { messages, tookUs, questions, parts, survives }]) => (
          <tr key={system}>
            <th scope="row">{words.systems[system]}</th>
            <td>{messages}</td>
            <td>{lessons.time(String(tookUs / 1000))}</td>
            <td>{questions}</td>
            <td>{parts}</td>
            <td>{survives ? words.yes : words.no}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
