/** Lists open troubles, and claims and releases them. */
package dev.holdfast.operations.trouble;
