import { LoadingPlaceholder } from '#page/loading/error-boundary.tsx';
import { useTexts } from '#page/store/texts.ts';

/** Stands in for the script's pane while the editor loads, or a long script compiles. */
export function ScriptPlaceholder() {
  const { missing } = useTexts();
  return (
    <section className="pane side-pane script-pane" aria-busy="true">
      <p className="pane-loading">{missing.loading}</p>
      <LoadingPlaceholder />
    </section>
  );
}
