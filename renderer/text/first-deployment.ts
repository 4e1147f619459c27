/** Strings of the bar that offers to play a Deployment through the picture. */

export const firstDeploymentText = {
  label: "First Deployment",
  starting: "The cluster is starting: three control-plane nodes, their load balancers and two workers.",
  queued: "The Deployment plays as soon as the workers are ready.",
  ready: "The cluster is ready. Create three pods, and watch which component does what.",
  played: "That was an ordinary kubectl command. Type your own, or click a component to break it.",
  slow: "kubectl did not answer in time. The terminal shows its result.",
  exited: (code: number) => `kubectl exited with code ${code}. The terminal shows why.`,
  play: "Play a Deployment",
  lesson: "Learn it step by step",
  close: "Close this offer",
  failed: (why: string) => `Failed: ${why}`,
} as const;
