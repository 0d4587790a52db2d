@import io.tidemark.broker.console.backups.BackupPages.BackupsOff
@param BackupsOff view
@template.ui.heading(title = "Backups")
<section id="backup" class="card">
  <h2 class="verdict warn">Backups are off</h2>
  <p>Replicas and mirrors repeat a mistake at once. With a backup, the running cluster writes restore points to S3 or a directory, from which you can restore one topic or everything.</p>
  <p>To switch it on, add these lines to the file of each broker, and restart the brokers one after the other:</p>
  <pre>backup.url=s3://my-backups/production
backup.passphrase=a long random text that you also keep elsewhere</pre>
  <p>For a directory that all brokers see, write <code>file:///DIRECTORY</code>. An upgraded cluster also needs <code>tidemark features upgrade</code>. The manual has the details in <code>docs/operations/backup.md</code>.</p>
</section>
