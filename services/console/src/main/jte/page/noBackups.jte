<section id="backups" hidden></section>
