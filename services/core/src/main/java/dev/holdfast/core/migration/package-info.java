/**
 * What the two nodes of a live migration do, as pure state machines. The node and the simulator both run them. The log's part is
 * {@code core.decide.mirror.Migrations}.
 *
 * <pre>
 * source: DepartureSteps                       target: ArrivalSteps
 *   mirrors its disks, sends a last snapshot
 *   opens the channel                    --&gt;   makes a live volume
 *   reports that to the log              &lt;--   PREPARED; the log orders its start (L1)
 *   compares the two machines            &lt;--   READY: QEMU waits, and is mirrored to the source (L4)
 *   MEMORY; QEMU pauses at the end       --&gt;   loads it
 *   hands over, and ends its QEMU        &lt;--   LOADED
 *   RUN (L2)                             --&gt;   runs, and reports that
 * </pre>
 */
package dev.holdfast.core.migration;
