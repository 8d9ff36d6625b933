/** The engine allocates many short-lived objects, so a larger young generation avoids most garbage collections. */
export const NODE_FLAGS = ['--max-semi-space-size=64'];
