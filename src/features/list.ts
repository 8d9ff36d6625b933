import type { ToolPlugin } from '#page/api/state.ts';
import { classTool } from '../../plugins/class/src/tool.tsx';
import { diagnoseTool } from '../../plugins/diagnose/src/tool.tsx';
import { experimentTool } from '../../plugins/experiment/src/tool.tsx';
import { articleTool } from './article/tool.tsx';
import { debuggerTool } from './debugger/tool.tsx';
import { editorTool } from './editor/tool.tsx';
import { picturesTool } from './export/tool.tsx';
import { searchTool } from './find-run/tool.tsx';
import { learnTool } from './learn/tool.tsx';
import { lectureTool } from './lecture/tool.tsx';
import { practiseTool } from './practise/tool.tsx';
import { rulesTool } from './rules/tool.tsx';
import { whyNotTool } from './why-not/tool.tsx';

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
