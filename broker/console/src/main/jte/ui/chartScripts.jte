<link rel="stylesheet" href="assets/uplot.css">
<script defer src="assets/uplot.js"></script>
<script defer src="assets/charts.js"></script>
