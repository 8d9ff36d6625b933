import { getScriptTexts } from '#languages/script/texts/index.ts';
import type { ScriptTexts } from '#languages/script/texts/types.ts';
import { extendTexts } from '#texts/feature-texts.ts';
import { messages } from './en/index.ts';

export type EditorTexts = ScriptTexts & typeof messages;

export const getEditorTexts = extendTexts(messages, import.meta.glob(['./*/index.ts', '!./en/*']), getScriptTexts);
