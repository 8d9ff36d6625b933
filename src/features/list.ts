import type { ToolPlugin } from '#page/api/state.ts';
import { classTool } from '../../plugins/class/src/feature.tsx';
import { diagnoseTool } from '../../plugins/diagnose/src/feature.tsx';
import { experimentTool } from '../../plugins/experiment/src/feature.tsx';
import { articleTool } from './article/feature.tsx';
import { debuggerTool } from './debugger/feature.tsx';
import { editorTool } from './editor/feature.tsx';
import { picturesTool } from './export/feature.tsx';
import { searchTool } from './find-run/feature.tsx';
import { learnTool } from './learn/feature.tsx';
import { lectureTool } from './lecture/feature.tsx';
import { practiseTool } from './practise/feature.tsx';
import { rulesTool } from './rules/feature.tsx';
import { whyNotTool } from './why-not/feature.tsx';

/** All tools, in menu order. To remove one, delete its folder, its tests, and its entries here and in commands.ts. */
export const TOOLS: readonly ToolPlugin[] = [
  learnTool,
  articleTool,
  practiseTool,
  diagnoseTool,
  experimentTool,
  searchTool,
  lectureTool,
  classTool,
  // After the class, which shows its poll of a prediction before an arrow key reveals the verdict.
  rulesTool,
  picturesTool,
  editorTool,
  debuggerTool,
  whyNotTool,
];
