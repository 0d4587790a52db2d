# Three nodes with both roles, which may share a machine.
pods: {onePerMachine: false}
auth: {allowUnauthenticated: true}
