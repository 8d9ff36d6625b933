import type { ComponentProps } from 'react';
import { addLessonMarks } from '#picture/protocols/cluster-marks.ts';
import ClusterAnnotations from './cluster-annotations.tsx';

/** The cluster's annotations with the marks of the small protocols, which a page of Raft does not load. */
export default function LessonAnnotations(props: ComponentProps<typeof ClusterAnnotations>) {
  return <ClusterAnnotations {...props} addMarks={addLessonMarks} />;
}
