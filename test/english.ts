import { messages as debuggerTexts } from '#features/debugger/texts/en/index.ts';
import { messages as editorTexts } from '#features/editor/texts/en/index.ts';
import { messages as whyNotTexts } from '#features/why-not/texts/en/index.ts';
import { listing } from '#languages/code/texts/en/listing.ts';
import { summary } from '#languages/code/texts/en/summary.ts';
import { en as core } from '#languages/script/texts/english.ts';
import { messages as diagramTexts } from '#page/diagrams/texts/en/index.ts';
import { messages as dialogTexts } from '#page/dialogs/texts/en/index.ts';
import { messages as requestTexts } from '#page/requests/texts/en/index.ts';
import { messages as sharingTexts } from '#page/sharing/texts/en/index.ts';
import { mergeTexts } from '#texts/texts.ts';

/** The English texts of the core and of the features that fill its panes. */
export const en = mergeTexts(core, {
  ...diagramTexts,
  ...dialogTexts,
  ...requestTexts,
  ...sharingTexts,
  ...debuggerTexts,
  ...editorTexts,
  ...whyNotTexts,
  listing,
  summary,
});
