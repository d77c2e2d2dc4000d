//! The rules of Kubernetes, each with the file of its source in which it stands.

use quorarium_engine::protocol::rule::{Switch, rules, safety};

rules! {
    "kubernetes";

    ASK = "ask", "Our own rule, after kubectl", Switch::Fixed,
        "kubectl sends its requests to an API server. For the apply command, kubectl first reads the object and then creates or updates it. The real kubectl sends the update as a patch.",
        ["get the object", "create it if it is missing, update it if it differs"],
        what "{me} asks {server} to {request}.",
        why "{reason}.",
        claims [is sent(me, server)];

    PRINT = "print", "kubectl", Switch::Fixed,
        "kubectl prints the API server's reply. It does not wait for any pod to start.",
        ["print the reply"],
        what "{me} prints \"{text}\".",
        why "{reason}.",
        claims [mentions lost()];

    READ = "read", "apiserver, delegator.go and watch_cache.go", Switch::Fixed,
        "When a client requests a single object without specifying a resourceVersion, the API server reads that object from etcd. For a list request without a resourceVersion, the API server asks etcd only for the current revision.",
        ["get, linearizable"],
        what "{me} asks {member} for {what}.",
        why "{client} needs an up-to-date result, and the cache could be stale.",
        claims [is sent(me, member)];

    LIST_FROM_ETCD = "list-from-etcd", "apiserver, delegator.go", Switch::Fixed,
        "Until its cache is ready, an API server forwards a list request to etcd if the request limits the number of results and has no selector, as kubectl's requests do. During that time, the API server rejects all other list requests with status 429.",
        ["if there is no cache, and the list has a limit and no selector: get from etcd"],
        what "{me} asks {member} for {what}.",
        why "{me}'s cache is not ready yet, so it cannot serve {client}'s list request.",
        claims [is sent(me, member)];

    ANSWER_READ = "answer-read", "apiserver, etcd3/store.go", Switch::Fixed,
        "An object's resourceVersion is the etcd revision at which the object's key was last modified (the mod revision). An update that changes nothing is not written to etcd.",
        ["resourceVersion ← mod"],
        what "{me} has read {object} from etcd and returns it to {client}.",
        why "Its resourceVersion is {version}, the revision in which it last changed.",
        claims [is sent(me, client)];

    CREATE = "create", "apiserver, etcd3/store.go", Switch::Fixed,
        "The API server creates an object with a transaction that puts the key only if the key does not exist yet.",
        ["txn if mod = 0 then put"],
        what "{me} asks {member} to {what}, provided that it does not exist yet.",
        why "A plain put could overwrite an object with the same name.",
        claims [is sent(me, member)];

    UPDATE = "update", "apiserver, etcd3/store.go", Switch::Fixed,
        "The API server updates an object with a transaction that checks that the object's resourceVersion has not changed (a compare-and-swap). If the check fails, the API server retries the change on the latest version of the object.",
        ["txn if mod = resourceVersion then put else get"],
        what "{me} asks {member} to {what}, provided that it is still at version {version}.",
        why "A plain put could overwrite a concurrent write.",
        claims [is sent(me, member)];

    ANSWER_AFTER_COMMIT = "answer-after-commit", "apiserver, etcd3/store.go", safety(&[], "Acknowledged Is Committed"),
        "An API server acknowledges a write only after etcd has replied. By then, a majority of the etcd members have the write on disk.",
        ["wait for etcd", "reply"],
        what "{me} acknowledges {client}'s write.",
        why "etcd has committed the write as revision {revision}.",
        claims [is sent(me, client), is committed(reply, revision)];

    COMPARE_VERSION = "compare-version", "apiserver, registry/store.go", safety(&[], "No Lost Update"),
        "A write that specifies a resourceVersion succeeds only if the object is still at that version.",
        ["if the resourceVersion does not match: 409"],
        what "{me} rejects {client}'s write.",
        why "The write specifies resourceVersion {named}, but {object} is at version {version}.";

    BIND_ONCE = "bind-once", "Kubernetes, pod/storage.go", safety(&[], "Bound Once"),
        "A pod that is already bound to a node cannot be bound again.",
        ["if the pod has a node: 409"],
        what "{me} rejects {client}'s binding.",
        why "{pod} is already bound to {node}.";

    REFUSE = "refuse", "Our own rule, after apiserver, errors/storage.go", Switch::Fixed,
        "The API server reports errors as HTTP status codes. It returns 404 if the object does not exist, and 409 if the object already exists or has changed. It returns 410 if its cache no longer has the requested events, and 429 if its cache is not ready. Status 500 means that the request to etcd failed, but if the request was a write, it may still be committed.",
        ["reply with a status code"],
        also "{me} replies to {client} with \"{status}\".",
        why "{reason}.",
        claims [is sent(me, client)];

    FILL_CACHE = "fill-cache", "apiserver, cacher.go", Switch::Fixed,
        "An API server has no persistent state. It fills its watch cache from etcd.",
        ["get /registry/*"],
        what "{me} asks {member} for all objects.",
        why "{me} needs to fill its watch cache.",
        claims [is sent(me, member)];

    WATCH_ETCD = "watch-etcd", "apiserver, cacher.go and etcd3/store.go", Switch::Fixed,
        "The API server keeps its cache up to date with a watch on etcd. If the watch breaks, the API server can resume it on any etcd member.",
        ["watch from the cache's revision + 1, require-leader"],
        what "{me} asks {member} for all changes from revision {from}.",
        why "Its cache has everything before that revision.",
        claims [is sent(me, member)];

    PASS_EVENT = "pass-event", "apiserver, cacher.go", Switch::Fixed,
        "The API server applies each event from etcd to its cache, and forwards the event to every client that watches the object.",
        ["update the cache", "send the event to each matching watch"],
        also "{me} adds revision {revision} to its cache, and notifies {told|none of its watchers}.",
        why "Its one watch on etcd serves all of its clients.",
        claims [is sent(me, told, Event), is cached(me, revision)];

    LIST_FROM_CACHE = "list-from-cache", "apiserver, watch_cache.go", Switch::Fixed,
        "The API server serves list requests from its cache. If a request specifies rv=0 (resourceVersion 0), the API server does not contact etcd at all.",
        ["reply from the cache"],
        what "{me} serves {client}'s list request from its cache, at revision {revision}.",
        why "{reason}.",
        claims [is sent(me, client), is cached(me, revision)];

    AWAIT_REVISION = "await-revision", "apiserver, watch_cache.go", Switch::Fixed,
        "The API server holds a list request until its cache has caught up to the current revision that etcd reported.",
        ["wait until cache ≥ revision"],
        what "{me} delays {client}'s list request.",
        why "The request needs revision {revision}, but the cache is only at revision {cache}.",
        claims [is cached(me, cache)];

    SERVE_WATCH = "serve-watch", "apiserver, watch_cache.go and watch_cache_history.go", Switch::Fixed,
        "The API server serves a watch from the recent events in its cache. A cache that has just been filled has no past events.",
        ["if the cache does not go back that far: 410", "send the events after that revision"],
        what "{me} starts {client}'s watch for changes after revision {revision}.",
        why "Its cache goes back far enough for that.",
        claims [is sent(me, client)];

    DROP_CACHE = "drop-cache", "apiserver, cacher.go", Switch::Fixed,
        "If an API server cannot watch etcd, it keeps its cache for a while. After that, the API server discards the cache and closes all of its clients' watches.",
        ["after 3 s without a watch, or if compacted: discard the cache"],
        what "{me} discards its cache.",
        why "It cannot keep the cache up to date, because it cannot get the changes after revision {revision} from etcd.";

    LIST = "list", "client-go, reflector.go", Switch::Fixed,
        "When a Kubernetes component starts, it fills its informer cache by listing the objects that it needs. Since Kubernetes 1.35, the client-go library by default receives the initial list as the first events of a watch.",
        ["cache ← list"],
        what "{me} asks {server} to list the objects that it needs.",
        why "A watch reports only changes, so it must first fill its cache.",
        claims [is sent(me, server)];

    RESUME_FROM_LAST = "resume-from-last", "client-go, reflector.go", safety(&[], "Caches Are a Past"),
        "A component starts or resumes its watch from the last revision that it has seen.",
        ["watch after the cache's revision"],
        what "{me} asks {server} for the changes after revision {after|\"now\"}.",
        why "{reason}.",
        claims [is sent(me, server)];

    WATCHING = "watching", "client-go, reflector.go", Switch::Fixed,
        "While a watch is open, the API server pushes changes to the client, so the client does not need to poll.",
        ["wait for events"],
        what "{me}'s watch is established.",
        why "Its cache is at revision {revision}.";

    INFORM = "inform", "Our own rule, after client-go, reflector.go", Switch::Fixed,
        "A component applies each watch event to its informer cache. The component then reconciles: it compares the desired state with the state that it observes.",
        ["update the cache", "reconcile"],
        also "{me} learns that {object} changed in revision {revision}.",
        why "The API server has pushed that change to its watch.",
        claims [is cached(me, revision)];

    RELIST = "relist", "client-go, reflector.go", Switch::Fixed,
        "If a component cannot resume its watch, it requests a new list of all the objects that it needs.",
        ["on 410: list"],
        what "{me} must list its objects again.",
        why "The API server does not have the events needed to resume the watch, so it returned {error}.";

    BACK_OFF = "back-off", "Our own rule, after client-go, reflector.go", Switch::Fixed,
        "When a request fails, the component keeps its current state and retries after a delay.",
        ["wait", "retry"],
        also "{me}'s request failed with \"{error}\", so it will retry.",
        why "It waits first, so that its retries do not flood the server.",
        claims [mentions lost()];

    SYNC_DEPLOYMENT = "sync-deployment", "Kubernetes, deployment/sync.go", Switch::Fixed,
        "The Deployment controller makes sure that each Deployment has a ReplicaSet with the same number of replicas.",
        ["create the ReplicaSet if it is missing, update it if it differs"],
        what "{me} tries to write ReplicaSet {name} with replicas = {replicas}.",
        why "{me} sees no ReplicaSet that matches the spec of Deployment {name}.",
        claims [is sent(me)];

    CREATE_PODS = "create-pods", "Kubernetes, replica_set.go", Switch::Fixed,
        "The ReplicaSet controller creates any missing pods, without assigning them to a node. A pod that is being deleted does not count toward the desired number of pods.",
        ["for each missing pod: create"],
        what "{me} asks the API server to create {pods}.",
        why "ReplicaSet {name} specifies replicas = {wanted}, but {me} finds {seen} in its cache.",
        claims [is sent(me)];

    DELETE_POD = "delete-pod", "Kubernetes, controller_utils.go", Switch::Fixed,
        "The ReplicaSet controller deletes surplus pods. It deletes unscheduled pods first, then pending pods, then pods that are not ready.",
        ["for each surplus pod: delete"],
        what "{me} asks the API server to delete {pod}.",
        why "ReplicaSet {name} specifies replicas = {wanted}, but {me} finds {seen} in its cache.",
        claims [is sent(me)];

    EXPECT_OWN_CREATES = "expect-own-creates", "Kubernetes, replica_set.go", Switch::Efficiency { costs: "too many pods are created, and the surplus is deleted later" },
        "A controller waits until its own writes appear in its informer cache before it reconciles the same object again.",
        ["wait until the cache reaches that revision"],
        also "{me} receives an acknowledgment of its write, with revision {revision}.",
        why "{reason}.";

    COLLECT_GARBAGE = "collect-garbage", "Kubernetes, garbagecollector.go", Switch::Fixed,
        "The garbage collector deletes an object whose owner no longer exists. Owners are matched by UID, so a new object with the same name does not inherit the deleted object's dependents.",
        ["if no object has the owner's UID: delete"],
        what "{me} asks the API server to delete {object}.",
        why "The object is garbage, because {me}'s cache does not have its owner, {owner}.",
        claims [is sent(me)];

    CHOOSE_NODE = "choose-node", "Our own rule, after Kubernetes, schedule_one.go", Switch::Fixed,
        "The scheduler picks a node for each unscheduled pod. In this simulation, the scheduler picks the ready node with the fewest pods.",
        ["node ← the ready node with the fewest pods"],
        what "{me} picks {node} for {pod}.",
        why "As far as {me} knows, no other ready node has fewer pods.";

    BIND = "bind", "Kubernetes, schedule_one.go", Switch::Fixed,
        "The scheduler records the chosen node in the Pod object. The scheduler never contacts the node directly.",
        ["bind the pod"],
        what "{me} asks the API server to bind {pod} to {node}.",
        why "A kubelet learns of its pods only from the API server.",
        claims [is sent(me)],
        decides Binding;

    START_CONTAINER = "start-container", "Kubernetes, kubelet.go", Switch::Fixed,
        "A kubelet starts the pods that are bound to its node.",
        ["for each pod bound to me that is not running: start"],
        what "{me} starts the container of {pod}.",
        why "The pod is bound to {me} but is not running there yet.",
        decides Start;

    STOP_CONTAINER = "stop-container", "Kubernetes, kubelet.go", Switch::Fixed,
        "A kubelet stops a pod when it learns that the pod has been deleted. If the kubelet loses contact with the API server, it keeps its pods running.",
        ["for each container whose pod is deleted: stop"],
        what "{me} stops the container of {pod}.",
        why "{reason}.",
        decides Stop;

    REPORT = "report", "Kubernetes, kubelet.go and kubelet_node_status.go", Switch::Fixed,
        "A kubelet reports the actual status of its node and its pods to the API server.",
        ["if the stored status differs: update"],
        what "{me} reports {object} as {state}.",
        why "Only the kubelet knows the actual state of its machine.",
        claims [is sent(me)];

    MONITOR_NODES = "monitor-nodes", "Kubernetes, node_lifecycle_controller.go", Switch::Fixed,
        "The node controller checks each node's Lease. The controller uses its own clock to measure the time since the Lease was last renewed, and does not count any time before its own startup.",
        ["every 0.5 s: check each node"],
        also "{me} considers {heard} of {all} nodes alive.",
        why "A node is alive if it is ready, and has shown a sign of life within {grace}.";

    GIVE_UP_NODE = "give-up-node", "Kubernetes, node_lifecycle_controller.go", Switch::Fixed,
        "If a node does not renew its Lease, the node controller sets the node's status to Unknown. Real Kubernetes also counts an update of the node's status as a heartbeat.",
        ["after 5 s without a renewal: ready ← Unknown"],
        what "{me} asks the API server to mark {node} as Unknown.",
        why "{me} has not seen the node renew its Lease for {grace}.",
        claims [is sent(me)];

    MARK_NOT_READY = "mark-not-ready", "Kubernetes, node_lifecycle_controller.go", Switch::Fixed,
        "When a node becomes NotReady, the node controller marks the pods on that node as not ready. The pods stay in the Running phase.",
        ["for each pod on an Unknown node: ready ← false"],
        what "{me} asks the API server to mark {pod} as not ready.",
        why "The pod's node, {node}, is marked as Unknown.",
        claims [is sent(me)];

    TAINT = "taint", "Kubernetes, node_lifecycle_controller.go", Switch::Fixed,
        "The node controller taints a node whose status is Unknown, unless all nodes are unresponsive. In a small cluster, real Kubernetes also stops tainting nodes if at least three nodes are NotReady and they make up 55% or more of the cluster.",
        ["if Unknown and another node is ready: taint"],
        what "{me} asks the API server to taint {node}.",
        why "{node} is marked as Unknown, and at least one other node is ready.",
        claims [is sent(me)];

    UNTAINT = "untaint", "Kubernetes, node_lifecycle_controller.go", Switch::Fixed,
        "The node controller removes a node's taint when the node is ready again. If all nodes are unresponsive, the controller removes all taints, because the fault may be in the control plane itself.",
        ["if this node is ready, or no node is ready: remove the taint"],
        what "{me} asks the API server to remove {node}'s taint.",
        why "{reason}.",
        claims [is sent(me)];

    EVICT = "evict", "Kubernetes, taint_eviction.go", Switch::Fixed,
        "If a node stays tainted, its pods are marked for deletion. The pods remain in etcd as Terminating until the kubelet has stopped them, and their containers may keep running in the meantime. In real Kubernetes, a pod that tolerates the taint indefinitely is not evicted.",
        ["after 30 s with a taint: delete the node's pods"],
        what "{me} asks the API server to delete {pod}.",
        why "{node} has been tainted for {toleration}.",
        claims [is sent(me)],
        decides Eviction;

    LOOK_AT_LEASE = "look-at-lease", "client-go, leaderelection.go", Switch::Fixed,
        "In Kubernetes leader election, a candidate reads the Lease object unless it is sure that it already holds the Lease.",
        ["get the Lease"],
        what "{me} reads {lease} to see who holds it.",
        why "It cannot be sure that it is the holder.",
        claims [is sent(me)];

    RENEW_LEASE = "renew-lease", "client-go, leaderelection.go; Kubernetes, lease/controller.go", Switch::Fixed,
        "A Lease is an ordinary API object. The holder renews the Lease by periodically writing its own name and the current time to the object.",
        ["holder ← me, renewed ← now"],
        also "{me} tries to write its name and the current time to {lease}.",
        why "Other components take each such write as a sign that it is alive.",
        claims [is sent(me)];

    HOLD_LEASE = "hold-lease", "client-go, leaderelection.go; Kubernetes, lease/controller.go", Switch::Fixed,
        "A component that has successfully written its own name to a Lease considers itself the holder. A controller manager or scheduler acts only while it believes that it holds its Lease.",
        ["if the write succeeded: act"],
        what "{me} considers itself the holder of {lease}.",
        why "The API server has acknowledged its write to that Lease.";

    STAND_BY = "stand-by", "Our own rule, after client-go, leaderelection.go", Switch::Fixed,
        "A candidate for leadership stays on standby if it sees that another component holds the Lease.",
        ["if another component holds the Lease: stand by"],
        what "{me} is on standby.",
        why "The Lease that it has read names {holder} as the holder.";

    JUDGE_BY_OWN_CLOCK = "judge-by-own-clock", "client-go, leaderelection.go", Switch::Efficiency { costs: "a healthy holder can lose its Lease, so two leaders act at once" },
        "A candidate takes over a Lease once it has seen no change for a full lease duration. It measures this time on its own clock, because it does not trust the timestamp in the Lease.",
        ["if unchanged for 1.5 s: take over the Lease"],
        what "{me} tries to take over the Lease from {holder}.",
        why "{me} believes that the Lease was last renewed more than {duration} ago and has therefore expired.",
        claims [is sent(me)];

    STOP_UNLESS_RENEWED = "stop-unless-renewed", "client-go, leaderelection.go", Switch::Efficiency { costs: "two leaders can act at once indefinitely" },
        "A component stops acting as the leader if it fails to renew its Lease before the renew deadline. The deadline is shorter than the Lease's duration, but a leader that was paused can still act at the same time as its successor.",
        ["after 1 s without a renewal: stop"],
        what "{me} stops acting as the leader.",
        why "It could not renew its Lease within {deadline}.";
}
