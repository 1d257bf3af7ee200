/**
 * Who wrote a record: nodes sign their beats and reports with a key of their own. Brokers know services by their
 * certificates, but all nodes write to one partition, and a broker's rules cannot tell node a from node b on it.
 */
package dev.holdfast.encoding.signature;
