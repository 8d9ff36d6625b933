import type { ToolPlugin } from '../page/state/tool.ts';
import { theClass } from './class/tool.tsx';
import { diagnoseTool } from './diagnose/tool.tsx';
import { experimentTool } from './experiment/tool.tsx';
import { learn } from './learn/tool.tsx';
import { lecture } from './lecture/tool.tsx';
import { pictures } from './pictures/tool.tsx';
import { practise } from './practise/tool.tsx';
import { searchTool } from './search/tool.tsx';

/** All tools, in the order of menus. Whoever takes one out deletes its folder, its tests, and its lines here and in commands.ts. */
export const TOOLS: readonly ToolPlugin[] = [
  learn,
  practise,
  diagnoseTool,
  experimentTool,
  searchTool,
  lecture,
  theClass,
  pictures,
];
