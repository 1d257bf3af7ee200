/** The rules of planned work. They follow only from commands and reports that older releases lack, so older journals replay the same. */
package dev.holdfast.core.decide.plan;
