// The types of a node written in JavaScript: its four handlers, and the `node` that each of them receives.

/** A message. Its `type` must be listed in `messages`, and its other fields must be plain data. */
interface Message {
  type: string;
  [field: string]: any;
}

interface ClusterNode {
  /** This node's name. */
  readonly id: string;
  /** The names of the other nodes. */
  readonly peers: readonly string[];
  /** Everything that the node remembers between steps. It must be plain data, and a crash erases it. */
  state: any;
  /** Replaces the contents of the disk. Later messages and replies wait until the write is durable. */
  save(value: unknown): void;
  /** Sends a copy of the message. */
  send(to: string, message: Message): void;
  /** Starts or restarts a timer, which fires once after a random time from `min` to `max` milliseconds. */
  setTimer(name: string, min: number, max?: number): void;
  /** Stops a timer if it is running. */
  cancelTimer(name: string): void;
  /** Applies the next command to the state machine. With `answer`, the client gets the result. `null` is a no-op. */
  apply(command: string | null, options?: { answer?: boolean }): void;
  /** Tells the client to send its command to another node. */
  redirect(command: string, leader: string | null): void;
  /** Adds a sentence to the explanation of this step. */
  note(text: string): void;
}

/** Runs at the start and after every crash, which erases the state and the state machine. `saved` is the last value that was saved, or null. */
type Start = (node: ClusterNode, saved: any) => void;
/** Runs when a timer fires. */
type OnTimer = (node: ClusterNode, timer: string) => void;
/** Runs when a message arrives. */
type OnMessage = (node: ClusterNode, from: string, message: any) => void;
/** Runs when a client sends a command. */
type OnRequest = (node: ClusterNode, command: string) => void;
