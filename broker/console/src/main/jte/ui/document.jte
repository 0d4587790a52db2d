@import gg.jte.Content
@import io.tidemark.broker.console.web.Formats
@param String title
@param Content content
<!DOCTYPE html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta name="viewport" content="width=device-width, initial-scale=1">
  <meta name="htmx-config" content='{"allowEval":false,"allowScriptTags":false,"includeIndicatorStyles":false,"historyCacheSize":0,"refreshOnHistoryMiss":true,"disableInheritance":true,"attributesToSettle":[],"defaultSettleDelay":0,"timeout":60000}'>
  <title>${Formats.name(title)} · Tidemark</title>
  <link rel="icon" href="assets/logo.svg">
  <link rel="stylesheet" href="assets/console.css">
  <script defer src="assets/htmx.js"></script>
  <script defer src="assets/console.js"></script>
  <script defer src="assets/json.js"></script>
</head>
<body>
${content}
</body>
</html>
