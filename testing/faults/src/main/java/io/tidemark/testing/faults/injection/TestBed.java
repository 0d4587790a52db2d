package io.tidemark.testing.faults.injection;

import io.tidemark.testing.faults.machine.ClientProcesses;
import io.tidemark.testing.faults.machine.ClusterHealth;
import io.tidemark.testing.faults.machine.Machines;
import io.tidemark.testing.faults.machine.NodeSupervisor;

/** What faults act on. */
public record TestBed(Machines machines, NodeSupervisor nodes, ClientProcesses clients,
        ClusterHealth health) {}
