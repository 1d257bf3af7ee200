/** Topics, partition leaders and voters, managed as a client of the brokers. */
package dev.holdfast.node.broker;
