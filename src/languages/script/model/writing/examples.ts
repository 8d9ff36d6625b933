/** The scripts that the editor offers. It opens with the first. */
export const EXAMPLE_SCRIPTS = {
  takeover: `servers: A B C
A becomes leader
A appends x=1
A replicates x=1 to B
A crashes
C becomes leader`,
  figure8: `servers: A B C
A becomes leader
A appends x=1
A crashes
C becomes leader with B
C appends x=2
C crashes
A restarts
A becomes leader with B
A replicates x=1 to B
who can win?
A commits x=1`,
  logs: `S1: 1 1 2
S2: 1 1 2
S3: 1 1 3
who can win?`,
  exercise: `servers: A B C
A becomes leader
A commits x=1 with B
A crashes
who can win?`,
  partition: `servers: A B C D E
A becomes leader
partition A B | C D E
C becomes leader
A tries to commit x=1
C commits x=2
heal
C replicates to A, B`,
  splitVote: `servers: A B C D
A becomes candidate
B becomes candidate
C votes for A
D votes for B
D refuses A
A becomes leader`,
  staleRead: `servers: A B C
with: reads=readIndex
A becomes leader
A commits x=1
A is isolated
B becomes leader
B commits x=2
A reads x`,
  pause: `servers: A B C
A becomes leader
A pauses
time passes
A resumes
who is leader?
time passes`,
  lostDisk: `servers: A B C
A becomes leader
A commits x=1 with B
B loses its disk
B restarts
is x=1 safe?`,
  secondVote: `servers: A B C
A becomes candidate
C becomes candidate
B votes for A
B votes for C anyway
who is leader?`,
};

export type ExampleName = keyof typeof EXAMPLE_SCRIPTS;

export const EMPTY_SCRIPT = 'servers: A B C\n';
