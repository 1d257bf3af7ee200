@import dev.holdfast.console.page.Times
@import java.time.Duration
@param Duration age
@param boolean renewed = false
<span class="age" data-age="${age.toMillis()}" data-renewed="${renewed ? "yes" : null}">${Times.age(age)}</span>
