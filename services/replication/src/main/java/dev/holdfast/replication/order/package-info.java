/** Which orders about volumes are carried out, and in which turn. */
package dev.holdfast.replication.order;
