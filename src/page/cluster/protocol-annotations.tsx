import type { ComponentProps } from 'react';
import { buildProcessFigure } from '#picture/cluster/process-figure.ts';
import { addProtocolMarks } from '#picture/protocols/cluster-marks.ts';
import ClusterAnnotations from './cluster-annotations.tsx';

/** The cluster's annotations with the marks of the small protocols, which a page of Raft does not load. */
export default function ProtocolAnnotations(props: ComponentProps<typeof ClusterAnnotations>) {
  return <ClusterAnnotations {...props} addMarks={addProtocolMarks} drawProcess={buildProcessFigure} />;
}
